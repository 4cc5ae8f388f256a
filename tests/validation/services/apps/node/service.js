// What every Node.js service needs: its settings from the rig, its server and database pool,
// and random work.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import process from "node:process";

/** The instrumentations patch what is loaded with `require`. */
export const load = createRequire(import.meta.url);
export const HOST = "127.0.0.1";
export const settings = JSON.parse(process.env.SETTINGS);

const BLOCK = new Uint8Array(65536);

export function serve(addRoutes) {
  const app = load("express")();
  addRoutes(app);
  app.use((_error, _request, response, _next) => response.sendStatus(504));
  app.listen(Number(process.argv[2]), HOST).keepAliveTimeout = 75000;
}

export function databasePool() {
  const { Pool } = load("pg");
  return new Pool({
    host: HOST,
    port: settings.ports.postgresql,
    user: "postgres",
    database: "postgres",
    max: settings.pools.postgresql,
  });
}

/**
 * Runs a statement that takes `meanMs` on average, multiplied by the rig's factor in the
 * table `speed`.
 */
export function query(database, statement, meanMs) {
  return database.query(`${statement} FROM speed, pg_sleep($1 * factor)`, [
    lognormal(meanMs) / 1000,
  ]);
}

/**
 * Blocks the event loop for a drawn amount of CPU time, so that the work does not depend on the
 * machine's speed.
 */
export function compute(meanMs) {
  const factor = Number(readFileSync(`${settings.folder}/${settings.service}.factor`, "utf8"));
  const untilMs = cpuMs() + factor * lognormal(meanMs);
  while (cpuMs() < untilMs) createHash("sha256").update(BLOCK).digest();
}

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function lognormal(mean, sigma = 0.45) {
  const normal =
    Math.sqrt(-2 * Math.log(1 - Math.random())) * Math.cos(2 * Math.PI * Math.random());
  return mean * Math.exp(sigma * normal - sigma ** 2 / 2);
}
