// Detects half-open connections, which phones often leave behind, within seconds.

const BEAT_MS = 4000;
const DEAD_MS = 10000;

export class Pulse {
  /** `callbacks`: {beats(): whether heartbeats are needed now, lost(), back()}. */
  constructor(feeder, heart) {
    Object.assign(this, { feeder, heart, asked_ms: 0, silent_ms: null });
    setInterval(() => heart.beats() && this.#beat(Date.now()), BEAT_MS);
    addEventListener("offline", () => heart.lost());
    addEventListener("online", () => heart.back());
  }

  #beat(now_ms) {
    const { socket } = this.feeder;
    this.silent_ms = socket.heard_ms >= this.asked_ms ? null : this.silent_ms ?? this.asked_ms;
    if (this.silent_ms !== null && now_ms - this.silent_ms > DEAD_MS) {
      this.silent_ms = null;
      this.asked_ms = 0;
      this.heart.lost();
      return socket.renew();
    }
    if (this.feeder.send({ do: "ping" })) this.asked_ms = now_ms;
  }
}
