// swift-tools-version: 6.2
import PackageDescription

// Separate from the root manifest, so that the node builds without libpq.
let indexer = Package(
    name: "AlthingIndexer",
    products: [.executable(name: "althing-indexer", targets: ["Indexer"])],
    dependencies: [
        .package(name: "Althing", path: "../.."),
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    ],
    targets: [
        .systemLibrary(name: "CIndexer", pkgConfig: "libpq", providers: [.apt(["libpq-dev"])]),
        .executableTarget(
            name: "Indexer",
            dependencies: [
                "CIndexer", .product(name: "AlthingHTTP", package: "Althing"),
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ],
            resources: [
                .embedInCode("schema.sql"), .embedInCode("schema2.sql"),
                .embedInCode("schema3.sql"), .embedInCode("ingest.sql"),
                .embedInCode("committees.sql"), .embedInCode("restart.sql"),
            ],
            swiftSettings: [
                .enableUpcomingFeature("ExistentialAny"),
                .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
            ]),
    ]
)
