/** Real applications and standard tools as clients. */
package dev.quorate.e2e.applications;
