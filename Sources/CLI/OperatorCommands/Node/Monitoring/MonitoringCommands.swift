import API
import ArgumentParser
import Terminal

/// What the metrics of a node are called.
struct MetricNames: ParsableArguments {
    @Option(help: "The metric prefix, as in the node's `metrics.namespace` setting.")
    var namespace = "althing"

    func validate() throws {
        guard namespace.wholeMatch(of: /[a-zA-Z_][a-zA-Z0-9_]*/) != nil else {
            throw ValidationError(
                "--namespace may contain letters, digits and _, and must not start with a digit")
        }
    }
}

extension NodeCommand {
    struct Alerts: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "alerts",
            abstract: "Print Prometheus alert rules.",
            discussion: "Example:\n  althing node alerts > /etc/prometheus/althing.rules.yml")

        @OptionGroup var names: MetricNames

        @Option(help: "The name of the nodes' job in prometheus.yml.")
        var job = "althing"

        func validate() throws {
            guard job.wholeMatch(of: /[a-zA-Z0-9_.:\/-]+/) != nil else {
                throw ValidationError("--job may only contain letters, digits and _ . : / -")
            }
        }

        func run() {
            Console.write(AlertRules.text(namespace: names.namespace, job: job))
        }
    }

    struct Dashboard: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "dashboard",
            abstract: "Print a Grafana dashboard.",
            discussion: "Example:\n  althing node dashboard > althing.json")

        @OptionGroup var names: MetricNames

        func run() {
            let dashboard = json(OperatorCommands.Dashboard(namespace: names.namespace).json)
            Console.write(String(decoding: dashboard, as: UTF8.self))
        }
    }
}
