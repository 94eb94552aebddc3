package org.bandeng.community.importer;

import java.util.List;

/** Places and area roles, as files hold them. */
record DirectoryRows(List<DirectoryFile.Row> places, List<PeopleFile.Row> people) {}
