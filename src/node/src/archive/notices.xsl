<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes THIRD-PARTY-NOTICES.txt from the SBOM. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">
  <xsl:output method="text" encoding="UTF-8"/>

  <xsl:template match="/">
    <xsl:text>Third-party software in Rowlock

The libraries below are in lib/, each with the licences that its publisher declares. Their jars are unchanged, and include
their own licence and notice files. Rowlock's jars also have parts of other projects:

- The console includes lit-html (BSD-3-Clause).
- The classes of the wire protocol are generated from Apache Kafka's message definitions (Apache-2.0).

The jars embedded-postgres-binaries contain PostgreSQL (PostgreSQL License), and the libraries that it is linked with.

</xsl:text>
    <xsl:for-each select="/*/*[local-name()='components']/*[*[local-name()='group'] != 'io.rowlock'
        and *[local-name()='properties']/*[@name='quarkus:component:scope'] = 'runtime']">
      <xsl:sort select="concat(*[local-name()='group'], ':', *[local-name()='name'])"/>
      <xsl:value-of select="concat(substring-after(*[local-name()='purl'], 'pkg:maven/'), '&#10;')"/>
      <xsl:for-each select="*[local-name()='licenses']/*">
        <xsl:value-of select="concat('    ', normalize-space(self::*[local-name()='expression'] | *[local-name()='id' or local-name()='name']), '&#10;')"/>
      </xsl:for-each>
    </xsl:for-each>
  </xsl:template>
</xsl:stylesheet>
