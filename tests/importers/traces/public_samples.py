"""The public trace files, with the format of each."""

SAMPLES = {
    "jaeger-bare-trace-ai-agent-57-spans-10-services.json": "Jaeger",
    "jaeger-nested-calls-9-services.json": "Jaeger",
    "jaeger-parallel-overlapping-calls-7-services.json": "Jaeger",
    "otlp-json-in-jaeger-api-v3-result.json": "OpenTelemetry",
    "otlp-json-lines-shop-incomplete-traces.jsonl": "OpenTelemetry",
    "otlp-json-nested-spans-one-service.json": "OpenTelemetry",
    "otlp-json-one-request.json": "OpenTelemetry",
    "zipkin-v2-clock-skew.json": "Zipkin",
    "zipkin-v2-messaging-kafka.json": "Zipkin",
    "zipkin-v2-shared-spans-yelp.json": "Zipkin",
}
