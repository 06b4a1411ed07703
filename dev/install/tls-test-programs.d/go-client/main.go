// Reads a znode over TLS with go-zookeeper, and prints its data.
//
// Arguments: the folder of a user's Secret, a member's name, address and port, and the path of the znode.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/go-zookeeper/zk"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	file := func(key string) string { return filepath.Join(os.Args[1], key) }
	config := &tls.Config{ServerName: os.Args[2], RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(file("ca.crt"))))
	password, noPassword := os.ReadFile(file("password"))
	if noPassword != nil {
		config.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair(file("tls.crt"), file("tls.key")))}
	}
	dial := func(network, address string, _ time.Duration) (net.Conn, error) {
		return must(tls.Dial(network, address, config)), nil
	}
	client, _, err := zk.Connect([]string{net.JoinHostPort(os.Args[3], os.Args[4])}, 30*time.Second, zk.WithDialer(dial), zk.WithLogInfo(false))
	defer must(client, err).Close()
	if noPassword == nil {
		must(0, client.AddAuth("digest", fmt.Appendf(nil, "%s:%s", must(os.ReadFile(file("username"))), password)))
	}
	data, _, err := client.Get(os.Args[5])
	fmt.Printf("read: %s\n", must(data, err))
}
