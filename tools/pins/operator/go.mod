// Pins the schemas of PodMonitor and PrometheusRule, which the charts' tests read. Nothing is compiled.
module loom/tools/operator

go 1.21

require github.com/prometheus-operator/prometheus-operator v0.93.0
