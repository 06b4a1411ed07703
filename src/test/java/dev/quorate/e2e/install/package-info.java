/** Installs, upgrades and removes the operator with each supported tool. */
package dev.quorate.e2e.install;
