// A broadcast node in ordinary Go: a goroutine for each message, a ticker, maps, random delays and a write-ahead log.
// Its argument plants a bug, or selects one of the probes of probes.go.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

type body struct {
	Type      string   `json:"type"`
	MsgID     int      `json:"msg_id,omitempty"`
	InReplyTo int      `json:"in_reply_to,omitempty"`
	NodeIDs   []string `json:"node_ids,omitempty"`
	Message   int      `json:"message,omitempty"`
	Messages  *[]int   `json:"messages,omitempty"`
}

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	mode    = strings.Join(os.Args[1:], " ")
	lock    sync.Mutex
	seen    = map[int]bool{}
	unacked = map[string]map[int]bool{}
	wal     = must(os.OpenFile("wal", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600))
	output  = json.NewEncoder(os.Stdout)
)

func main() {
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		var request message
		check(json.Unmarshal(input.Bytes(), &request))
		go handle(request)
	}
}

func handle(request message) {
	lock.Lock()
	defer lock.Unlock()
	reply := body{Type: request.Body.Type + "_ok", InReplyTo: request.Body.MsgID}
	switch request.Body.Type {
	case "init":
		start(request.Dest, request.Body.NodeIDs)
	case "broadcast":
		store([]int{request.Body.Message})
		spread(request.Body.Message)
	case "read":
		reply.Messages = keys(seen)
	case "gossip":
		store(*request.Body.Messages)
		reply.Messages = request.Body.Messages
	case "gossip_ok":
		for _, value := range *request.Body.Messages {
			delete(unacked[request.Src], value)
		}
		return
	}
	check(output.Encode(message{request.Dest, request.Src, reply}))
}

func start(id string, nodes []string) {
	for _, peer := range nodes {
		if peer != id {
			unacked[peer] = map[int]bool{}
		}
	}
	for _, word := range strings.Fields(string(must(os.ReadFile("wal")))) {
		value := must(strconv.Atoi(word))
		seen[value] = true
		spread(value)
	}
	go gossip(id)
	if probe := probes[mode]; probe != nil {
		go probe()
	}
}

func store(values []int) {
	var lines []byte
	for _, value := range values {
		seen[value], lines = true, fmt.Appendln(lines, value)
	}
	if mode != "-forget" {
		must(wal.Write(lines))
	}
}

func spread(value int) {
	for _, values := range unacked {
		values[value] = true
	}
}

func gossip(id string) {
	time.Sleep(time.Duration(rand.Intn(100)) * time.Millisecond)
	for range time.Tick(600 * time.Millisecond) {
		lock.Lock()
		for peer, values := range unacked {
			if len(values) > 0 {
				check(output.Encode(message{id, peer, body{Type: "gossip", Messages: keys(values)}}))
			}
			if mode == "-once" {
				clear(values)
			}
		}
		lock.Unlock()
	}
}

func keys(set map[int]bool) *[]int {
	values := make([]int, 0, len(set))
	for value := range set {
		values = append(values, value)
	}
	return &values
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}
