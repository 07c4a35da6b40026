// Pins the schemas of ScaledObject and TriggerAuthentication, which the charts' tests read. Nothing is compiled.
module loom/tools/keda

go 1.21

require github.com/kedacore/keda/v2 v2.16.1
