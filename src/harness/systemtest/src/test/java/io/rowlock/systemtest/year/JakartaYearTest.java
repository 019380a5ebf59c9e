package io.rowlock.systemtest.year;

import io.rowlock.testkit.tier.LongTier;
import java.util.List;

/** The ordinary year with the example and the year's war, in both WildFly and Open Liberty. */
@LongTier
class JakartaYearTest extends OrdinaryYearTest {

    @Override
    List<Service> install(Services catalog) throws Exception {
        List<Service> all = super.install(catalog);
        all.addAll(List.of(catalog.server("wildfly"), catalog.server("liberty")));
        return all;
    }
}
