/** Generates and shrinks the scenarios of campaigns for a system of services. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.campaign;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
