package dev.faultline.trace;

import org.apiguardian.api.API;

/** The fact that its node stands for election: it takes whoever led last for failed. */
@API(status = API.Status.STABLE)
public interface Candidacy extends Fact {}
