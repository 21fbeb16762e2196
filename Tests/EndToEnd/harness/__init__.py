"""What the end-to-end suites share. Tests/README.md introduces the modules."""
