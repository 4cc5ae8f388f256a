// go_overlay.py adds this file to Go's runtime.
package runtime

import _ "unsafe" // for go:linkname

const (
	// A goroutine sleeps for as long as its polls would have taken on a slow processor: 100 ns each.
	distvizSlicePolls, distvizSliceNs = 10_000, 1_000_000
	// After this many polls without blocking it is taken to be busy-waiting, and polls rarely to keep the test fast.
	distvizSpinning                 = 1_000_000
	distvizSpinPolls, distvizSpinNs = 1_000, 10_000_000
)

// How often the scheduler has been idle.
var distvizWaits uint64

// distvizPoll is called by the operations that a busy-waiting loop repeats. Yielding would not do: the scheduler looks for
// input, and virtual time passes, only while no goroutine is runnable.
//
//go:linkname distvizPoll
//go:yeswritebarrierrec
func distvizPoll() {
	gp := getg()
	gp.distvizPolls++
	polls, every, ns := gp.distvizPolls, uint64(distvizSlicePolls), int64(distvizSliceNs)
	if polls > distvizSpinning {
		every, ns = distvizSpinPolls, distvizSpinNs
	}
	if polls%every == 0 && gp == gp.m.curg && canPreemptM(gp.m) && !isSystemGoroutine(gp, false) {
		for waits := distvizWaits; waits == distvizWaits; { // several such goroutines must not keep taking turns
			timeSleep(ns)
		}
		gp.distvizPolls = polls
	}
}

// distvizBlock is called when a goroutine blocks. One that has busy-waited is soon recognised when it does so again.
func distvizBlock() {
	const again = distvizSpinning - 2*distvizSlicePolls
	if gp := getg(); gp.distvizPolls >= again {
		gp.distvizPolls = again
	} else {
		gp.distvizPolls = 0
	}
}
