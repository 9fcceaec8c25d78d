package dev.faultline.program.server;

import dev.faultline.program.net.TcpListener.Keepalive;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * How a server is started, reached and stopped.
 *
 * @param socket the Unix socket on which it listens
 * @param keepalive its settings for TCP, which the simulated socket applies
 */
public record ServerLaunch(
    ServerFolder folder,
    List<String> command,
    Map<String, String> environment,
    Path socket,
    Keepalive keepalive,
    int stopSignal) {}
