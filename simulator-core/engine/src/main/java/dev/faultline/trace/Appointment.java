package dev.faultline.trace;

import org.apiguardian.api.API;

/**
 * The fact that the reporting node now directs the system's work without having been elected, as a
 * job master does. It becomes the fault target {@code leader}. Unlike a {@link Leadership}, it does
 * not count as a change of leader.
 */
@API(status = API.Status.STABLE)
public interface Appointment extends Fact {}
