package main

import (
	"errors"
	"fmt"
	"io"
	"math/rand"
	"os"
	"os/signal"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
)

type worker struct{ rounds int }

var (
	started      = time.Now()
	never, other = make(chan int), make(chan int)
	stop         atomic.Bool
	hoard        [][]byte
)

// Each runs in a goroutine after init.
var probes = map[string]func(){
	"identity": func() { report(started.UnixMilli(), time.Now().UnixNano(), rand.Int63(), os.Getpid()) },
	"files":    files,
	"panic":    func() { panic("planted") },
	"exit":     func() { os.Exit(3) },
	"loop":     new(worker).spin,
	"recurse":  func() { report(depth(100_000)) },
	"signal":   func() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) },
	"memory":   forever(func() { hoard = append(hoard, make([]byte, 1<<20)) }),
	"gosched":  forever(runtime.Gosched),
	"clock":    thrice(forever(func() { time.Now() })),
	"atomic":   forever(func() { stop.Load() }),
	"mutex":    forever(func() { lock.Lock(); lock.Unlock() }),
	"receive": forever(func() {
		select {
		case <-never:
		default:
		}
	}),
	"select": forever(func() {
		select {
		case <-never:
		case <-other:
		default:
		}
	}),
}

func init() {
	if mode == "deadlock" {
		<-never
	}
}

func forever(step func()) func() {
	return func() {
		for {
			step()
		}
	}
}

func thrice(work func()) func() {
	return func() {
		go work()
		go work()
		work()
	}
}

//go:noinline
func (w *worker) spin() {
	for {
		w.rounds++
	}
}

func depth(n int) int {
	if n == 0 {
		return 0
	}
	return depth(n-1) + 1
}

// files reports the same in a native build.
func files() {
	text := func(name string) string { return fmt.Sprintf("%q", must(os.ReadFile(name))) }
	failure := func(_ any, err error) error { return err }
	check(os.MkdirAll("a/b", 0o700))
	file := must(os.Create("a/new"))
	must(file.WriteString("abcdef"))
	check(file.Truncate(3))
	must(file.WriteAt([]byte("z"), 5))
	check(file.Sync())
	check(os.WriteFile("a/b/state", []byte("a longer old state"), 0o600))
	check(os.Rename("a/new", "a/b/state"))
	check(must(os.Open("a/b")).Sync())
	must(must(os.OpenFile("a/b/state", os.O_APPEND|os.O_WRONLY, 0)).WriteString("!"))
	report(text("a/b/../b/state"), must(os.Stat("a/b/state")).Size(), os.SameFile(must(file.Stat()), must(os.Stat("a/b/state"))))
	report(
		os.IsNotExist(failure(os.Stat("a/new"))),
		os.IsExist(failure(os.OpenFile("a/b/state", os.O_CREATE|os.O_EXCL, 0o600))),
		errors.Is(os.Remove("a"), syscall.ENOTEMPTY),
		errors.Is(failure(os.Create("a")), syscall.EISDIR),
		errors.Is(failure(os.Create("a/b/state/c")), syscall.ENOTDIR),
		errors.Is(os.Rename("a", "a/b/c"), syscall.EINVAL),
		errors.Is(failure(must(os.Open("a/b/state")).WriteString("x")), syscall.EBADF),
	)
	check(os.WriteFile("a/b/state", []byte("xy"), 0o600))
	for number := 0; number < 500; number++ {
		check(os.WriteFile(fmt.Sprint("a/segment-", number), nil, 0o600))
	}
	entries := must(os.ReadDir("a"))
	report(len(entries), entries[0].IsDir(), entries[500].Name())
	check(os.RemoveAll("a"))
	report(len(must(os.ReadDir("."))), must(file.Seek(-1, io.SeekEnd)), string(must(io.ReadAll(file))))
	temporary := must(os.CreateTemp("", "log"))
	must(temporary.WriteString("logged"))
	report(text(temporary.Name()), time.Since(must(temporary.Stat()).ModTime()).Abs() < time.Hour, os.Remove(temporary.Name()))
}

func report(values ...any) { fmt.Fprintln(os.Stderr, values...) }
