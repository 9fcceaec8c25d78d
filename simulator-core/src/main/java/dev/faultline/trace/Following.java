package dev.faultline.trace;

import org.apiguardian.api.API;

/** The fact that its node follows others from now on: if it led until now, it does no longer. */
@API(status = API.Status.STABLE)
public interface Following extends Fact {}
