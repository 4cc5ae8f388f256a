// Starts the OpenTelemetry SDK before the service loads.
// Only the baseline exports its spans, as OTLP JSON lines.
import { Buffer } from "node:buffer";
import { appendFile } from "node:fs";
import process from "node:process";
import { registerInstrumentations } from "@opentelemetry/instrumentation";
import { ExpressInstrumentation } from "@opentelemetry/instrumentation-express";
import { HttpInstrumentation } from "@opentelemetry/instrumentation-http";
import { IORedisInstrumentation } from "@opentelemetry/instrumentation-ioredis";
import { PgInstrumentation } from "@opentelemetry/instrumentation-pg";
import { JsonTraceSerializer } from "@opentelemetry/otlp-transformer";
import { defaultResource, detectResources, envDetector } from "@opentelemetry/resources";
import { BatchSpanProcessor } from "@opentelemetry/sdk-trace-base";
import { NodeTracerProvider } from "@opentelemetry/sdk-trace-node";

const settings = JSON.parse(process.env.SETTINGS);

const exporter = {
  export(spans, done) {
    const line = `${Buffer.from(JsonTraceSerializer.serializeRequest(spans))}\n`;
    appendFile(`${settings.folder}/spans-${process.pid}.jsonl`, line, (error) =>
      done({ code: error ? 1 : 0, error }),
    );
  },
  async shutdown() {},
};

new NodeTracerProvider({
  resource: defaultResource().merge(detectResources({ detectors: [envDetector] })),
  spanProcessors: settings.exports
    ? [new BatchSpanProcessor(exporter, { maxExportBatchSize: 64, scheduledDelayMillis: 500 })]
    : [],
}).register();

registerInstrumentations({
  instrumentations: [
    new HttpInstrumentation(),
    new ExpressInstrumentation(),
    new PgInstrumentation(),
    new IORedisInstrumentation(),
  ],
});
