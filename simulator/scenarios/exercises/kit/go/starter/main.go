// Your node. It passes the echo workload:
//
//	distviz maelstrom test -w echo --go starter --time-limit 5
//
// Ordinary Go is allowed: goroutines, channels, time, math/rand and maps all repeat exactly.
package main

import "kit/node"

func main() {
	n := node.New()

	// The adapter has replied already. From here on n.ID, n.Peers() and n.Rand are ready.
	n.On("init", func(node.Message) error {
		n.Logf("started as %s with peers %v", n.ID, n.Peers())
		return nil
	})

	n.On("echo", func(request node.Message) error {
		var body struct{ Echo any }
		if err := request.Decode(&body); err != nil {
			return err
		}
		n.State(node.Body{"last_echo": body.Echo})
		n.Reply(request, node.Body{"echo": body.Echo})
		return nil
	})

	// Next, -w unique-ids: handle "generate", and reply with an "id" that no node has returned before.
	// Then -w broadcast: handle "topology", "broadcast" and "read". You will need some of these:
	//
	//	n.Send(peer, node.Body{"type": "gossip", "message": 7})                       no reply is expected
	//	n.RPC(peer, body, time.Second, func(reply node.Message, err error) { ... })   calls back exactly once
	//	go func() { reply, err := n.Call(peer, body, time.Second); ... }()            blocks, which a handler must not
	//	n.Every(200*time.Millisecond, callback), n.After(time.Second, callback)       timers
	//	return &node.Error{Code: node.TemporarilyUnavailable, Text: "no leader"}      reply with an error

	n.Run()
}
