// Reads a playback: several runs in one file, which needs no server.
// simulator/runs/runs/playback.py writes it.

import { decode } from "../../vendor/msgpack.js";
import { TraceStore } from "../trace/store.js";

const FORMAT = "distviz-playback/1";

/**
 * The playback in `file` (a Response or a Blob): {scenario, until_ns, lanes: [{title, system,
 * summary, trace: a TraceStore}]}.
 */
export async function read(file) {
  const { body } = file instanceof Blob ? new Response(file) : file;
  const inflated = new Response(body.pipeThrough(new DecompressionStream("deflate")));
  const { format, lanes, ...rest } = decode(new Uint8Array(await inflated.arrayBuffer()));
  if (format !== FORMAT) throw new Error(`a playback of format ${format} cannot be read`);
  return { ...rest, lanes: await Promise.all(lanes.map(laneOf)) };
}

async function laneOf({ segments, ...lane }) {
  const trace = new TraceStore(lane);
  await Promise.all(segments.map((payload, number) => trace.put(number, payload)));
  return { ...lane, trace };
}
