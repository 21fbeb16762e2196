import Foundation
import Glibc

/// What Prometheus' own clients say of every process, by the same names
/// (https://prometheus.io/docs/instrumenting/writing_clientlibs/#process-metrics).
struct ProcessMetrics: Sendable {
    /// Seconds since 1970.
    private let startTime = Int64(Date().timeIntervalSince1970)

    var families: [MetricFamily] {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
        let seconds = Int64(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec)
        let fraction = Int64(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec)
        let microseconds: Int64 = seconds * 1_000_000 + fraction
        var files = rlimit()
        getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &files)
        return [
            .counter(
                "process_cpu_seconds_total", "Total CPU time.",
                MetricValue(microseconds: microseconds)),
            .gauge(
                "process_start_time_seconds", "Process start time, in Unix seconds.",
                MetricValue(startTime)),
            .gauge(
                "process_max_fds", "Maximum open file descriptors.",
                MetricValue(UInt64(files.rlim_cur))),
        ]
            + gauge("process_open_fds", "Open file descriptors.", openFiles)
            + gauge("process_resident_memory_bytes", "Resident memory size.", residentBytes)
    }

    /// Nothing where the system does not say it.
    private func gauge(_ name: String, _ help: String, _ value: Int?) -> [MetricFamily] {
        value.map { [.gauge(name, help, MetricValue($0))] } ?? []
    }

    private var openFiles: Int? {
        try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count
    }

    /// The second number of the file counts pages (proc(5)).
    private var residentBytes: Int? {
        guard let text = try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8),
            let pages = text.split(separator: " ").dropFirst().first.flatMap({ Int($0) })
        else { return nil }
        return pages * Int(getpagesize())
    }
}
