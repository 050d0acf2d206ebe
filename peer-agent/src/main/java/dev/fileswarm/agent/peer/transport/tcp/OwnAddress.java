package dev.fileswarm.agent.peer.transport.tcp;

import java.net.InetAddress;
import java.util.function.Predicate;

/** The address of this machine that a connection goes from. Linux keeps the connection when the address goes. */
final class OwnAddress {
    private final InetAddress address;
    private final Predicate<InetAddress> isOurs;

    /** No interface need ever have it: a system can be told to answer for whole networks. */
    private boolean wasOurs;

    OwnAddress(InetAddress address, Predicate<InetAddress> isOurs) {
        this.address = address;
        this.isOurs = isOurs;
    }

    boolean isGone() {
        boolean isOursNow = isOurs.test(address);
        wasOurs |= isOursNow;
        return wasOurs && !isOursNow;
    }
}
