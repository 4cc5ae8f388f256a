;; The frequent WASI calls. glue.py puts these functions into a module with the memories $guest (the default) and $box, and
;; replaces each name in braces with a constant: the address of a field of mailbox.py, or one of its values.
;; $python.NAME passes a call on to Python.

(func $call_python (param $call i32) (result i32)
  (i32.store $box {call} (local.get $call))
  (i32.store $box {pages} (memory.size $guest))
  (call $python)
  (if (i32.load $box {stop}) (then unreachable))
  (i32.load $box {result}))

;; May return early, so callers check their condition again.
(func $wait (param $deadline i64)
  (i64.store $box {deadline_ns} (local.get $deadline))
  (drop (call $call_python {WAIT})))

;; Time passes with each reading, so readings differ and a loop that watches the clock ends.
(func $tick (result i64)
  (i64.store $box {now_ns} (i64.add (i64.load $box {now_ns}) {TICK_NS}))
  (if (i64.gt_s (i64.load $box {now_ns}) (i64.load $box {horizon_ns}))
    (then (drop (call $call_python {CATCH_UP}))))
  (i64.load $box {now_ns}))

;; Clock 0 is the wall clock.
(func $offset (param $clock i32) (result i64)
  (select (i64.const 0) (i64.load $box {wall_offset_ns}) (local.get $clock)))

(func $clock_time_get (param $clock i32) (param $precision i64) (param $result i32) (result i32)
  (i64.store (local.get $result) (i64.add (call $tick) (call $offset (local.get $clock))))
  (i32.const 0))

(func $sched_yield (result i32)
  (drop (call $tick))
  (i32.const 0))

;; The top byte of each value of SplitMix64.
(func $random_get (param $at i32) (param $size i32) (result i32) (local $z i64)
  (loop $next
    (if (local.get $size) (then
      (i64.store $box {random} (local.tee $z (i64.add (i64.load $box {random}) (i64.const 0x9e3779b97f4a7c15))))
      (local.set $z (i64.mul (i64.xor (local.get $z) (i64.shr_u (local.get $z) (i64.const 30))) (i64.const 0xbf58476d1ce4e5b9)))
      (local.set $z (i64.mul (i64.xor (local.get $z) (i64.shr_u (local.get $z) (i64.const 27))) (i64.const 0x94d049bb133111eb)))
      (local.set $size (i32.sub (local.get $size) (i32.const 1)))
      (i64.store8 (i32.add (local.get $at) (local.get $size)) (i64.shr_u (local.get $z) (i64.const 56)))
      (br $next))))
  (i32.const 0))

;; A read may be short, so only the first vector with room is filled.
(func $fd_read (param $fd i32) (param $vectors i32) (param $count i32) (param $result i32) (result i32) (local $size i32) (local $left i32)
  (if (i32.or (local.get $fd) (i32.eqz (local.get $count)))
    (then (return (call $python.fd_read (local.get $fd) (local.get $vectors) (local.get $count) (local.get $result)))))
  (if (i32.eqz (local.tee $size (i32.load offset=4 (local.get $vectors))))
    (then (return (call $fd_read
      (local.get $fd) (i32.add (local.get $vectors) (i32.const 8)) (i32.sub (local.get $count) (i32.const 1)) (local.get $result)))))
  (loop $again
    (if (i32.eqz (local.tee $left (i32.load $box {stdin_left}))) (then
      (if (i32.load $box {nonblocking}) (then (return (i32.const 6))))  ;; EAGAIN
      (call $wait {NEVER})
      (br $again))))
  (if (i32.lt_u (local.get $left) (local.get $size)) (then (local.set $size (local.get $left))))
  (memory.copy $guest $box (i32.load (local.get $vectors)) (i32.add {stdin} (i32.load $box {stdin_at})) (local.get $size))
  (i32.store $box {stdin_at} (i32.add (i32.load $box {stdin_at}) (local.get $size)))
  (i32.store $box {stdin_left} (i32.sub (local.get $left) (local.get $size)))
  (i32.store (local.get $result) (local.get $size))
  (i32.const 0))

;; Buffers one vector for standard output or standard error, if it fits.
(func $fd_write (param $fd i32) (param $vectors i32) (param $count i32) (param $result i32) (result i32)
  (local $is_stderr i32) (local $counter i32) (local $used i32) (local $size i32)
  (block $other
    (br_if $other (i32.gt_u (local.tee $is_stderr (i32.sub (local.get $fd) (i32.const 1))) (i32.const 1)))
    (br_if $other (i32.ne (local.get $count) (i32.const 1)))
    (local.set $counter (select {stderr_size} {stdout_size} (local.get $is_stderr)))
    (local.set $used (i32.load $box (local.get $counter)))
    (local.set $size (i32.load offset=4 (local.get $vectors)))
    (br_if $other (i32.gt_u (local.get $size) (i32.sub {BUFFER_BYTES} (local.get $used))))
    (memory.copy $box $guest
      (i32.add (select {stderr} {stdout} (local.get $is_stderr)) (local.get $used)) (i32.load (local.get $vectors)) (local.get $size))
    (i32.store $box (local.get $counter) (i32.add (local.get $used) (local.get $size)))
    (i32.store (local.get $result) (local.get $size))
    (return (i32.const 0)))
  (call $python.fd_write (local.get $fd) (local.get $vectors) (local.get $count) (local.get $result)))

;; When a subscription is ready, on the monotonic clock. Its fields: type at 8, descriptor or clock at 16, timeout at 24, flags at 40.
(func $due (param $subscription i32) (param $began i64) (result i64) (local $which i32) (local $timeout i64)
  (local.set $which (i32.load offset=16 (local.get $subscription)))
  (if (i32.load8_u offset=8 (local.get $subscription))  ;; of the descriptors, only standard input can block
    (then (return (select (i64.const 0) {NEVER} (i32.or (local.get $which) (i32.load $box {stdin_left}))))))
  (if (i64.ge_u (local.tee $timeout (i64.load offset=24 (local.get $subscription))) {NEVER}) (then (return {NEVER})))
  (select
    (i64.sub (local.get $timeout) (call $offset (local.get $which)))
    (i64.add (local.get $timeout) (local.get $began))
    (i32.and (i32.load8_u offset=40 (local.get $subscription)) (i32.const 1))))

(func $poll_oneoff (param $subscriptions i32) (param $events i32) (param $count i32) (param $result i32) (result i32)
  (local $began i64) (local $deadline i64) (local $due i64) (local $index i32) (local $at i32) (local $ready i32)
  (if (i32.eqz (local.get $count)) (then (return (i32.const 28))))  ;; EINVAL
  (local.set $began (call $tick))
  (loop $again
    (local.set $deadline {NEVER})
    (local.set $index (i32.const 0))
    (loop $next
      (local.set $at (i32.add (local.get $subscriptions) (i32.mul (local.get $index) (i32.const 48))))
      (local.set $due (call $due (local.get $at) (local.get $began)))
      (if (i64.lt_s (local.get $due) (local.get $deadline)) (then (local.set $deadline (local.get $due))))
      (if (i64.le_s (local.get $due) (i64.load $box {now_ns})) (then  ;; an event: user data, no error and the type, bytes, flags
        (i64.store (local.get $events) (i64.load (local.get $at)))
        (i64.store offset=8 (local.get $events) (i64.shl (i64.load8_u offset=8 (local.get $at)) (i64.const 16)))
        (i64.store offset=16 (local.get $events) (i64.const 1))
        (i64.store offset=24 (local.get $events) (i64.const 0))
        (local.set $events (i32.add (local.get $events) (i32.const 32)))
        (local.set $ready (i32.add (local.get $ready) (i32.const 1)))))
      (br_if $next (i32.lt_u (local.tee $index (i32.add (local.get $index) (i32.const 1))) (local.get $count))))
    (if (i32.eqz (local.get $ready)) (then
      (call $wait (local.get $deadline))
      (br $again))))
  (i32.store (local.get $result) (local.get $ready))
  (i32.const 0))
