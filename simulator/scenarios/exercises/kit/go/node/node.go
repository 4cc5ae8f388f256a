// Package node is a node of Maelstrom's protocol that runs unchanged in real time and in the virtual time of
// `distviz maelstrom`.
//
// Copy this file into your module. It needs only the standard library. Handlers and callbacks run one at a time on the
// goroutine that called Run, so they need no locks and must not block. Other goroutines may use Send, Reply, Fail, Call
// and Logf; guard what they share with the handlers.
//
// With --go, ordinary Go repeats exactly. A native build with --deterministic repeats only if it uses Now, Rand and the
// node's timers instead of time.Now, time.Sleep, the global generator and goroutines, and never relies on the order of a map.
package node

import (
	"bufio"
	"bytes"
	"container/heap"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand"
	"os"
	"sync"
	"time"
)

// The protocol's error codes. After Timeout and Crash the operation may have happened; after the others it has not.
const (
	Timeout                = 0
	NodeNotFound           = 1
	NotSupported           = 10
	TemporarilyUnavailable = 11
	MalformedRequest       = 12
	Crash                  = 13
	Abort                  = 14
	KeyDoesNotExist        = 20
	KeyAlreadyExists       = 21
	PreconditionFailed     = 22
	TxnConflict            = 30
)

const host = "distviz"

// Body is a body to send. Its values are encoded by encoding/json.
type Body map[string]any

// Message is a received message.
type Message struct {
	Src, Dest, Type string
	Body            json.RawMessage
	msgID           json.RawMessage
}

// Decode reads the body into a struct or a map. Its error has the code MalformedRequest.
func (m Message) Decode(into any) error {
	if err := json.Unmarshal(m.Body, into); err != nil {
		return &Error{MalformedRequest, err.Error()}
	}
	return nil
}

// Error is an error reply or a timeout.
type Error struct {
	Code int
	Text string
}

func (e *Error) Error() string { return fmt.Sprintf("error %d: %s", e.Code, e.Text) }

// Code returns the code of an *Error, and Crash for any other error.
func Code(err error) int {
	var known *Error
	if errors.As(err, &known) {
		return known.Code
	}
	return Crash
}

// Timer identifies a timer for Cancel.
type Timer int

// Node is one process of the cluster. ID, NodeIDs and the seed of Rand are set by init.
type Node struct {
	ID      string
	NodeIDs []string
	Rand    *rand.Rand

	handlers   map[string]func(Message) error
	calls      map[int64]call
	timers     map[Timer]timerEntry
	deadlines  deadlines
	beforeInit []func()
	reported   map[string]string
	tasks      chan func()
	writing    sync.Mutex // guards output, and changes of virtual
	output     *bufio.Writer
	lastMsgID  int64
	lastTimer  Timer
	virtual    *time.Duration
	started    time.Time
}

// New returns a node without handlers.
func New() *Node {
	return &Node{
		Rand:     rand.New(rand.NewSource(time.Now().UnixNano() ^ int64(os.Getpid())<<32)),
		handlers: map[string]func(Message) error{},
		calls:    map[int64]call{},
		timers:   map[Timer]timerEntry{},
		reported: map[string]string{},
		tasks:    make(chan func()),
		output:   bufio.NewWriter(os.Stdout),
		started:  time.Now(),
	}
}

// Peers returns the other nodes.
func (n *Node) Peers() []string {
	peers := []string{}
	for _, name := range n.NodeIDs {
		if name != n.ID {
			peers = append(peers, name)
		}
	}
	return peers
}

// Now is the node's monotonic clock. It starts near 0 and is not comparable between nodes.
func (n *Node) Now() time.Duration {
	if n.virtual != nil {
		return *n.virtual
	}
	return time.Since(n.started)
}

// On registers the handler of a message type. An error that it returns becomes the reply.
// A handler of "init" runs after the adapter has replied to it.
func (n *Node) On(kind string, handler func(request Message) error) { n.handlers[kind] = handler }

// Send sends a message that expects no reply.
func (n *Node) Send(dest string, body Body) { n.write(n.ID, dest, body) }

// Reply replies, unless the request has no msg_id. The type defaults to the request's with "_ok", and body may be nil.
func (n *Node) Reply(request Message, body Body) {
	if request.msgID != nil {
		n.Send(request.Src, merged(Body{"type": request.Type + "_ok"}, body, Body{"in_reply_to": request.msgID}))
	}
}

// Fail replies with an error.
func (n *Node) Fail(request Message, code int, text string) {
	n.Reply(request, Body{"type": "error", "code": code, "text": text})
}

// RPC sends a request and calls back exactly once: with the reply, or with an *Error, whose code is 0 after the timeout.
func (n *Node) RPC(dest string, body Body, timeout time.Duration, callback func(reply Message, err error)) {
	n.lastMsgID++
	msgID := n.lastMsgID
	n.Send(dest, merged(body, Body{"msg_id": msgID}))
	n.calls[msgID] = call{callback, n.After(timeout, func() { n.endCall(msgID, Message{}, &Error{Timeout, dest + " did not reply"}) })}
}

// Call is like RPC, but blocks until the reply or the timeout. Use it in a goroutine that you started, never in a handler.
func (n *Node) Call(dest string, body Body, timeout time.Duration) (reply Message, err error) {
	ended := make(chan struct{})
	n.tasks <- func() {
		n.RPC(dest, body, timeout, func(message Message, failure error) {
			reply, err = message, failure
			close(ended)
		})
	}
	<-ended
	return reply, err
}

// After calls a function once. Timers set before init start with it.
func (n *Node) After(delay time.Duration, callback func()) Timer {
	return n.addTimer(timerEntry{delay, callback, false})
}

// Every is like After, but repeats until it is cancelled.
func (n *Node) Every(period time.Duration, callback func()) Timer {
	return n.addTimer(timerEntry{period, callback, true})
}

// Cancel stops a timer. One that has already ended is ignored.
func (n *Node) Cancel(timer Timer) {
	if _, pending := n.timers[timer]; pending && n.virtual != nil {
		n.Send(host, Body{"type": "cancel_timer", "timer": timer})
	}
	delete(n.timers, timer)
}

// State shows fields on the node's card. Only changes are written.
func (n *Node) State(fields Body) {
	changed := Body{}
	for name, value := range fields {
		if text := string(encode(value)); n.reported[name] != text {
			n.reported[name], changed[name] = text, value
		}
	}
	if len(changed) > 0 {
		n.Logf("@state %s", encode(changed))
	}
}

// Logf writes a line to stderr. Never print to stdout, which carries the messages.
func (n *Node) Logf(format string, args ...any) {
	fmt.Fprintln(os.Stderr, fmt.Sprintf(format, args...))
}

// Run handles input until stdin ends.
func (n *Node) Run() {
	lines := make(chan []byte, 256)
	go readLines(lines)
	for {
		var due <-chan time.Time
		stop := func() bool { return false }
		if len(n.deadlines) > 0 {
			wake := time.NewTimer(n.deadlines[0].at - n.Now())
			due, stop = wake.C, wake.Stop
		}
		select {
		case line, open := <-lines:
			if !open {
				return
			}
			n.receive(line)
		case task := <-n.tasks:
			task()
		case <-due:
		}
		stop()
		for now := n.Now(); len(n.deadlines) > 0 && n.deadlines[0].at < now; {
			n.fire(heap.Pop(&n.deadlines).(deadline).timer)
		}
	}
}

func readLines(lines chan<- []byte) {
	defer close(lines)
	for input := bufio.NewReader(os.Stdin); ; {
		line, err := input.ReadBytes('\n')
		if len(bytes.TrimSpace(line)) > 0 {
			lines <- line
		}
		if err != nil {
			return
		}
	}
}

func (n *Node) receive(line []byte) {
	var envelope struct {
		Src, Dest string
		Time      *time.Duration
		Body      json.RawMessage
	}
	check(json.Unmarshal(line, &envelope))
	var fields map[string]json.RawMessage
	check(json.Unmarshal(envelope.Body, &fields))
	n.writing.Lock()
	n.virtual = envelope.Time
	n.writing.Unlock()
	message := Message{envelope.Src, envelope.Dest, field(fields, "type", ""), envelope.Body, fields["msg_id"]}
	switch {
	case n.ID != "":
		n.dispatch(message, fields)
	case message.Type == "init":
		n.init(message, fields)
	default: // from a peer that started sooner
		n.beforeInit = append(n.beforeInit, func() { n.dispatch(message, fields) })
	}
	if n.virtual != nil {
		n.write(message.Dest, host, Body{"type": "done"})
	}
}

func (n *Node) init(message Message, fields map[string]json.RawMessage) {
	n.ID, n.NodeIDs = field(fields, "node_id", message.Dest), field(fields, "node_ids", []string{})
	n.Rand.Seed(field(fields, "seed", n.Rand.Int63()))
	// A restarted node must not take a late reply to its previous process for the reply to a new request.
	n.lastMsgID = n.Rand.Int63n(1_000_000)
	n.Reply(message, nil)
	if n.handlers["init"] != nil {
		n.dispatch(message, fields)
	}
	for _, deferred := range n.beforeInit {
		deferred()
	}
}

func (n *Node) dispatch(message Message, fields map[string]json.RawMessage) {
	var err error
	switch inReplyTo := field(fields, "in_reply_to", int64(-1)); {
	case message.Src == host && message.Type == "timer":
		n.fire(field(fields, "timer", Timer(0)))
	case inReplyTo >= 0 && message.Type == "error":
		n.endCall(inReplyTo, message, &Error{field(fields, "code", Crash), field(fields, "text", "")})
	case inReplyTo >= 0:
		n.endCall(inReplyTo, message, nil)
	case n.handlers[message.Type] != nil:
		err = n.handlers[message.Type](message)
	default:
		err = &Error{NotSupported, "no handler for " + message.Type}
	}
	if err == nil {
		return
	}
	failure := &Error{Crash, err.Error()}
	errors.As(err, &failure)
	if message.msgID == nil {
		n.Logf("unhandled %v", failure)
	}
	n.Fail(message, failure.Code, failure.Text)
}

func (n *Node) endCall(msgID int64, reply Message, err error) {
	if open, found := n.calls[msgID]; found {
		delete(n.calls, msgID)
		n.Cancel(open.timer)
		open.callback(reply, err)
	}
}

func (n *Node) addTimer(entry timerEntry) Timer {
	if entry.delay < 0 {
		entry.delay = 0
	}
	n.lastTimer++
	n.timers[n.lastTimer] = entry
	n.arm(n.lastTimer, entry.delay)
	return n.lastTimer
}

func (n *Node) arm(timer Timer, delay time.Duration) {
	switch {
	case n.ID == "":
		n.beforeInit = append(n.beforeInit, func() { n.arm(timer, delay) })
	case n.virtual == nil:
		heap.Push(&n.deadlines, deadline{n.Now() + delay, timer})
	default:
		n.Send(host, Body{"type": "set_timer", "timer": timer, "after_ms": float64(delay) / 1e6})
	}
}

func (n *Node) fire(timer Timer) {
	entry, pending := n.timers[timer]
	if !pending {
		return
	}
	if entry.repeats {
		n.arm(timer, entry.delay)
	} else {
		delete(n.timers, timer)
	}
	entry.callback()
}

func (n *Node) write(src, dest string, body Body) {
	n.writing.Lock()
	defer n.writing.Unlock()
	_, err := n.output.Write(append(encode(Body{"src": src, "dest": dest, "body": body}), '\n'))
	check(err)
	if n.virtual == nil || (dest == host && body["type"] == "done") {
		check(n.output.Flush())
	}
}

// field returns a body's field, or the fallback if it is missing, null or of another type.
func field[T any](fields map[string]json.RawMessage, name string, fallback T) T {
	var value *T
	if json.Unmarshal(fields[name], &value) != nil || value == nil {
		return fallback
	}
	return *value
}

func merged(bodies ...Body) Body {
	all := Body{}
	for _, body := range bodies {
		for name, value := range body {
			all[name] = value
		}
	}
	return all
}

// encode is repeatable, because encoding/json sorts the keys of maps.
func encode(value any) []byte {
	text, err := json.Marshal(value)
	check(err)
	return text
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

type call struct {
	callback func(Message, error)
	timer    Timer
}

type timerEntry struct {
	delay    time.Duration
	callback func()
	repeats  bool
}

type deadline struct {
	at    time.Duration
	timer Timer
}

// deadlines is a heap of the timers in real time.
type deadlines []deadline

func (d deadlines) Len() int           { return len(d) }
func (d deadlines) Less(i, j int) bool { return d[i].at < d[j].at }
func (d deadlines) Swap(i, j int)      { d[i], d[j] = d[j], d[i] }
func (d *deadlines) Push(item any)     { *d = append(*d, item.(deadline)) }
func (d *deadlines) Pop() any {
	last := (*d)[len(*d)-1]
	*d = (*d)[:len(*d)-1]
	return last
}
