// A broadcast node with a goroutine for each message.
package main

import (
	"bufio"
	secure "crypto/rand"
	"encoding/json"
	"fmt"
	"log"
	"math/rand"
	"os"
	"sync"
	"time"
)

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body struct {
		Type     string              `json:"type"`
		MsgID    int                 `json:"msg_id"`
		NodeID   string              `json:"node_id"`
		Topology map[string][]string `json:"topology"`
		Message  int                 `json:"message"`
		Messages []int               `json:"messages"`
	} `json:"body"`
}

type body map[string]any

type set map[int]struct{}

func (s set) values() []int {
	values := make([]int, 0, len(s))
	for value := range s {
		values = append(values, value)
	}
	return values
}

type node struct {
	sync.Mutex
	id             string
	lastMsgID      int
	seen           set
	unacknowledged map[string]set
	learned        chan struct{}
	output         *json.Encoder
}

var started = time.Now()

func entropy() string {
	bytes := make([]byte, 4)
	if _, err := secure.Read(bytes); err != nil {
		log.Fatal(err)
	}
	return fmt.Sprintf("wall=%d monotonic=%d random=%d secure=%x pid=%d address=%p",
		time.Now().UnixNano(), time.Since(started), rand.Int31(), bytes, os.Getpid(), &bytes)
}

// The caller holds the lock.
func (n *node) send(dest string, b body) {
	n.lastMsgID++
	b["msg_id"] = n.lastMsgID
	if err := n.output.Encode(body{"src": n.id, "dest": dest, "body": b}); err != nil {
		log.Fatal(err)
	}
}

// The caller holds the lock.
func (n *node) learn(source string, values ...int) {
	for _, value := range values {
		if _, known := n.seen[value]; known {
			continue
		}
		n.seen[value] = struct{}{}
		for neighbour, pending := range n.unacknowledged {
			if neighbour != source {
				pending[value] = struct{}{}
			}
		}
		select {
		case n.learned <- struct{}{}:
		default:
		}
	}
}

func (n *node) handle(request message) {
	n.Lock()
	defer n.Unlock()
	reply := body{"type": request.Body.Type + "_ok", "in_reply_to": request.Body.MsgID}
	switch request.Body.Type {
	case "init":
		n.id = request.Body.NodeID
	case "topology":
		for _, neighbour := range request.Body.Topology[n.id] {
			pending := set{}
			for value := range n.seen {
				pending[value] = struct{}{}
			}
			n.unacknowledged[neighbour] = pending
		}
	case "broadcast":
		n.learn(request.Src, request.Body.Message)
	case "read":
		reply["messages"] = n.seen.values()
	case "gossip":
		n.learn(request.Src, request.Body.Messages...)
		reply["messages"] = request.Body.Messages
	case "gossip_ok":
		for _, value := range request.Body.Messages {
			delete(n.unacknowledged[request.Src], value)
		}
		return
	}
	n.send(request.Src, reply)
}

func (n *node) gossip() {
	n.Lock()
	defer n.Unlock()
	for neighbour, pending := range n.unacknowledged {
		if len(pending) > 0 {
			drawn := entropy()
			log.Println("gossip to", neighbour, drawn)
			n.send(neighbour, body{"type": "gossip", "messages": pending.values(), "entropy": drawn})
		}
	}
}

func (n *node) gossipForever() {
	retry := time.NewTicker(100 * time.Millisecond)
	for {
		select {
		case <-retry.C:
		case <-n.learned:
			// Values that arrive meanwhile join the batch.
			time.Sleep(time.Duration(20+rand.Intn(20)) * time.Millisecond)
		}
		n.gossip()
	}
}

func main() {
	n := &node{
		seen:           set{},
		unacknowledged: map[string]set{},
		learned:        make(chan struct{}, 1),
		output:         json.NewEncoder(os.Stdout),
	}
	go n.gossipForever()
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<24)
	for lines.Scan() {
		var request message
		if err := json.Unmarshal(lines.Bytes(), &request); err != nil {
			log.Fatal(err)
		}
		go n.handle(request)
	}
}
