// Runs the two servers of Argo CD that sync applications, without its UI, CLI and other controllers.
package main

import (
	"os"

	controller "github.com/argoproj/argo-cd/v3/cmd/argocd-application-controller/commands"
	repositories "github.com/argoproj/argo-cd/v3/cmd/argocd-repo-server/commands"
	"github.com/spf13/cobra"
)

func main() {
	root := cobra.Command{Use: "argocd"}
	root.AddCommand(controller.NewCommand(), repositories.NewCommand())
	if root.Execute() != nil {
		os.Exit(1)
	}
}
