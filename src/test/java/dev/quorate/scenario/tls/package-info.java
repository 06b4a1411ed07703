/** TLS stages, certificates and CAs. */
package dev.quorate.scenario.tls;
