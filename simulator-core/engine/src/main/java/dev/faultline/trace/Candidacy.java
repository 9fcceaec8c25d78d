package dev.faultline.trace;

import org.apiguardian.api.API;

/** The fact that the reporting node has started an election because it suspects the last leader. */
@API(status = API.Status.STABLE)
public interface Candidacy extends Fact {}
