// Broadcast that survives partitions: pass each new message to the neighbours, and retry with exponential backoff.
//
//	distviz maelstrom test -w broadcast --go broadcast --time-limit 20 --nemesis partition
package main

import (
	"time"

	"kit/node"
)

const firstTimeout, maxTimeout = 250 * time.Millisecond, 2 * time.Second

type server struct {
	*node.Node
	neighbours []string
	seen       map[int]bool
	messages   []int // the keys of seen, in an order that repeats
}

func main() {
	s := &server{Node: node.New(), seen: map[int]bool{}, messages: []int{}}
	s.On("topology", s.topology)
	s.On("broadcast", s.broadcast)
	s.On("read", s.read)
	s.Run()
}

func (s *server) topology(request node.Message) error {
	var body struct{ Topology map[string][]string }
	if err := request.Decode(&body); err != nil {
		return err
	}
	s.neighbours = body.Topology[s.ID]
	s.State(node.Body{"neighbours": s.neighbours})
	s.Reply(request, nil)
	return nil
}

// broadcast handles clients and neighbours alike. A duplicate is only acknowledged.
func (s *server) broadcast(request node.Message) error {
	var body struct{ Message int }
	if err := request.Decode(&body); err != nil {
		return err
	}
	s.Reply(request, nil)
	if s.seen[body.Message] {
		return nil
	}
	s.seen[body.Message] = true
	s.messages = append(s.messages, body.Message)
	s.State(node.Body{"messages": len(s.messages)})
	for _, neighbour := range s.neighbours {
		if neighbour != request.Src {
			s.deliver(neighbour, body.Message, firstTimeout)
		}
	}
	return nil
}

func (s *server) read(request node.Message) error {
	s.Reply(request, node.Body{"messages": s.messages})
	return nil
}

// deliver sends a message until the neighbour acknowledges it.
func (s *server) deliver(neighbour string, message int, timeout time.Duration) {
	if timeout > maxTimeout {
		timeout = maxTimeout
	}
	s.RPC(neighbour, node.Body{"type": "broadcast", "message": message}, timeout, func(_ node.Message, err error) {
		if err != nil {
			s.Logf("%s did not acknowledge %d within %d ms", neighbour, message, timeout.Milliseconds())
			s.deliver(neighbour, message, 2*timeout)
		}
	})
}
