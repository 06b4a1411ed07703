# not rendered
