/** TLS, SASL, users and network isolation. */
package dev.quorate.e2e.security;
