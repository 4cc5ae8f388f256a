// Detects half-open connections, which phones often leave behind, within seconds.

const INTERVAL_MS = 4000;
const TIMEOUT_MS = 10000;

export class Heartbeat {
  /** `callbacks`: {beats(): whether heartbeats are needed now, lost(), back()}. */
  constructor(feeder, callbacks) {
    Object.assign(this, { feeder, callbacks, pinged_ms: 0, silent_ms: null });
    setInterval(() => callbacks.beats() && this.#beat(Date.now()), INTERVAL_MS);
    addEventListener("offline", () => callbacks.lost());
    addEventListener("online", () => callbacks.back());
  }

  #beat(now_ms) {
    const { socket } = this.feeder;
    this.silent_ms = socket.heard_ms >= this.pinged_ms ? null : (this.silent_ms ?? this.pinged_ms);
    if (this.silent_ms !== null && now_ms - this.silent_ms > TIMEOUT_MS) {
      this.silent_ms = null;
      this.pinged_ms = 0;
      this.callbacks.lost();
      return socket.renew();
    }
    if (this.feeder.send({ do: "ping" })) this.pinged_ms = now_ms;
  }
}
