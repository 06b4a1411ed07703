formed: true
maxUnavailable: 1
tls: REQUIRED
adminOnLoopback: true
