import Foundation

/// A thread of its own for one actor that may block: on its mailbox, on a disk.
///
/// The shared threads of the language's runtime are as many as there are cores and must not block.
final class DedicatedThread: SerialExecutor {
    private let jobs = Mailbox<UnownedJob>(capacity: .max)

    init(name: String) {
        let jobs = jobs
        let executor = UnownedSerialExecutorBox()
        let thread = Thread {
            while let batch = jobs.receive(until: nil) {
                // Foundation hands a name to the system only if the thread itself sets it, after
                // `start` has returned. Linux takes none of more than 15 bytes.
                if Thread.current.name != name { Thread.current.name = name }
                for job in batch {
                    executor.run(job)
                }
            }
        }
        thread.stackSize = 4 * 1024 * 1024
        executor.executor = asUnownedSerialExecutor()
        thread.start()
    }

    func enqueue(_ job: UnownedJob) {
        jobs.send(job)
    }

    func enqueue(_ job: consuming ExecutorJob) {
        enqueue(UnownedJob(job))
    }

    deinit {
        jobs.close()
    }
}

/// Carries the executor's reference into its thread without keeping the executor alive.
private final class UnownedSerialExecutorBox: @unchecked Sendable {
    // Safe because it is written once, before the thread starts.
    var executor: UnownedSerialExecutor?

    func run(_ job: UnownedJob) {
        guard let executor else { preconditionFailure("the executor is known before a job runs") }
        job.runSynchronously(on: executor)
    }
}
