package dev.faultline.trace;

import org.apiguardian.api.API;

/** The fact that the reporting node is now a follower, and has stepped down if it was leader. */
@API(status = API.Status.STABLE)
public interface Following extends Fact {}
