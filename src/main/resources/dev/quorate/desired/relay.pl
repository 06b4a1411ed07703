# Usage: perl relay.pl ADDRESS PORT...
#
# Accepts connections to each port on the loopback addresses, and relays them to the same port of ADDRESS. The script uses only
# modules of perl-base, which every image that is based on Debian or Ubuntu contains.
use strict;
use warnings;
use IO::Select;
use IO::Socket::IP;
use Socket qw(IPPROTO_TCP SHUT_WR SOMAXCONN TCP_NODELAY);

my ($address, @ports) = @ARGV;

# Copies until the sender has finished or one side has failed.
sub copy {
    my ($from, $to) = @_;
    while (sysread $from, my $bytes, 65536) {
        print {$to} $bytes or last;
    }
    shutdown $to, SHUT_WR;
}

# Each direction has its own process, so that a side that does not read cannot block the other direction.
sub relay {
    my ($client) = @_;
    # With a loopback address as the source, these clients do not use up the connections that maxClientCnxns allows the probes.
    my $server = IO::Socket::IP->new(
        LocalHost => $address =~ /:/ ? '::1' : '127.0.0.1',
        PeerHost  => $address,
        PeerPort  => $client->sockport,
    ) or return;
    setsockopt $_, IPPROTO_TCP, TCP_NODELAY, 1 for $client, $server;
    my $sender = fork // return;
    if ($sender == 0) {
        copy($client, $server);
        exit;
    }
    copy($server, $client);
    kill 'TERM', $sender;
    waitpid $sender, 0;
}

# A pod may lack ::1, so only a failure on 127.0.0.1 is reported.
sub listen_on {
    my ($host, $port) = @_;
    my $listener = IO::Socket::IP->new(LocalHost => $host, LocalPort => $port, Listen => SOMAXCONN, ReuseAddr => 1);
    print "quorate: port $port is not relayed from localhost: $@\n" if !$listener && $host ne '::1';
    return $listener // ();
}

STDOUT->autoflush;
$SIG{PIPE} = 'IGNORE';
$SIG{CHLD} = 'IGNORE'; # The kernel removes the processes of finished connections.
my $listeners = IO::Select->new(map { (listen_on('127.0.0.1', $_), listen_on('::1', $_)) } @ports);
while ($listeners->count) {
    for my $listener ($listeners->can_read) {
        my $client = $listener->accept or next;
        my $child = fork // next;
        next if $child;
        close $_ for $listeners->handles;
        $SIG{CHLD} = 'DEFAULT';
        relay($client);
        exit;
    }
}
