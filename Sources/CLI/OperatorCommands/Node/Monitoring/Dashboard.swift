import API
import Foundation

/// A dashboard for Grafana, which shows the nodes that Prometheus scrapes.
///
/// Its form is Grafana's "JSON model" (https://grafana.com/docs/grafana/latest/dashboards).
struct Dashboard {
    /// What the names of the nodes' metrics begin with.
    let namespace: String

    // Grafana has 24 columns.
    private static let panelsAbreast = 4
    private static let panelWidth = 6
    private static let panelHeight = 7

    var json: AnyJSON {
        var panels: [AnyJSON] = []
        var y = 0
        for section in DashboardSection.all {
            panels.append([
                "id": number(panels.count + 1), "type": "row", "title": .text(section.title),
                "gridPos": ["x": 0, "y": number(y), "w": 24, "h": 1],
            ])
            y += 1
            for (index, panel) in section.panels.enumerated() {
                let (row, column) = index.quotientAndRemainder(dividingBy: Dashboard.panelsAbreast)
                let place: AnyJSON = [
                    "x": number(column * Dashboard.panelWidth),
                    "y": number(y + row * Dashboard.panelHeight),
                    "w": number(Dashboard.panelWidth), "h": number(Dashboard.panelHeight),
                ]
                panels.append(json(of: panel, id: panels.count + 1, at: place))
            }
            let rows = (section.panels.count - 1) / Dashboard.panelsAbreast + 1
            y += rows * Dashboard.panelHeight
        }
        return [
            "title": "Althing", "uid": .text(namespace), "schemaVersion": 38, "refresh": "10s",
            "time": ["from": "now-1h", "to": "now"],
            "templating": ["list": [sourceVariable, nodeVariable]], "panels": .list(panels),
        ]
    }

    private func number(_ value: Int) -> AnyJSON { .number(Decimal(value)) }

    private func json(of panel: DashboardPanel, id: Int, at place: AnyJSON) -> AnyJSON {
        let targets = zip("ABCDEF", panel.queries).map { name, query -> AnyJSON in
            [
                "refId": .text(String(name)), "expr": .text(expression(query.expression)),
                "legendFormat": .text("{{instance}} \(query.legend)"),
            ]
        }
        return [
            "id": number(id), "type": "timeseries", "title": .text(panel.title),
            "datasource": source, "gridPos": place, "targets": .list(targets),
            "fieldConfig": ["defaults": ["unit": .text(panel.unit.rawValue)], "overrides": []],
        ]
    }

    /// A query with the names that the metrics have, of the nodes that are chosen.
    private func expression(_ text: String) -> String {
        text.replacing("althing_", with: "\(namespace)_")
            .replacing("$node", with: "instance=~\"$node\"")
    }

    // MARK: What the reader chooses

    private let source: AnyJSON = ["type": "prometheus", "uid": "${source}"]

    private let sourceVariable: AnyJSON = [
        "name": "source", "label": "Prometheus", "type": "datasource", "query": "prometheus",
    ]

    private var nodeVariable: AnyJSON {
        [
            "name": "node", "label": "Node", "type": "query", "datasource": source,
            "query": .text("label_values(\(namespace)_consensus_height, instance)"),
            "refresh": 2, "multi": true, "includeAll": true,
            "current": ["text": "All", "value": "$__all"],
        ]
    }
}
