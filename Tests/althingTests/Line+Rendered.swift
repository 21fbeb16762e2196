import Terminal

extension [Line] {
    /// As a pipe gets them.
    var rendered: [String] { Renderer().render(self) }

    var renderedVerbosely: [String] { Renderer(isVerbose: true).render(self) }
}
