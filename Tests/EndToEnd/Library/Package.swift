// swift-tools-version: 6.2
import PackageDescription

// A stranger's program. `check` gives it the address and the commit of the repository.
let pay = Package(
    name: "pay",
    dependencies: [
        .package(
            url: Context.environment["REPOSITORY"] ?? "",
            revision: Context.environment["COMMIT"] ?? "")
    ],
    targets: [
        .executableTarget(
            name: "pay", dependencies: [.product(name: "AlthingClient", package: "althing")])
    ]
)
