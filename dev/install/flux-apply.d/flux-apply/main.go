// Applies the manifests on standard input with Flux's library, as its kustomize-controller does. With -wait, the program
// exits when Flux would consider them ready.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
)

func main() {
	wait := flag.Duration("wait", 0, "how long to wait until all are ready")
	flag.Parse()
	objects, err := utils.ReadObjects(os.Stdin)
	check(err)
	check(normalize.UnstructuredList(objects))

	cluster, err := client.New(config.GetConfigOrDie(), client.Options{})
	check(err)
	poller := polling.NewStatusPoller(cluster, cluster.RESTMapper(), polling.Options{})
	manager := ssa.NewResourceManager(cluster, poller, ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"})

	options := ssa.DefaultApplyOptions()
	options.WaitInterval = 250 * time.Millisecond
	changes, err := manager.ApplyAllStaged(context.Background(), objects, options)
	check(err)
	fmt.Println(changes)
	if *wait > 0 {
		check(manager.WaitForSet(changes.ToObjMetadataSet(), ssa.WaitOptions{Interval: time.Second, Timeout: *wait}))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
