package dev.troupe.service.dns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Builds the responses to queries from the cluster's names alone. */
final class DnsAnswers {
    /** The size of the largest datagram that this server accepts. */
    static final int PAYLOAD_BYTES = 1232;

    private static final long REFRESH_SECONDS = 7200;
    private static final long RETRY_SECONDS = 1800;
    private static final long EXPIRE_SECONDS = 86_400;
    private static final long SERIAL = 1;

    private DnsAnswers() {}

    /** The response; empty if the name is not one of the cluster's, and other servers must be asked. */
    static Optional<Message> of(Message query, ClusterNames names) {
        Record question = query.getQuestion();
        if (query.getHeader().getOpcode() != Opcode.QUERY || question == null) {
            return Optional.of(plain(query, Rcode.NOTIMP));
        }
        String name = question.getName().toString().toLowerCase(Locale.ROOT);
        if (!names.isOurs(name)) {
            return Optional.empty();
        }
        if (question.getDClass() != DClass.IN && question.getDClass() != DClass.ANY) {
            return Optional.of(plain(query, Rcode.REFUSED));
        }
        boolean exists = names.exists(name);
        Message answer = plain(query, exists ? Rcode.NOERROR : Rcode.NXDOMAIN);
        answer.getHeader().setFlag(Flags.AA);
        List<Record> found = new ArrayList<>(names.find(name, question.getType()));
        if (name.equals(names.domain()) && question.getType() == Type.SOA) {
            found.add(authority(names));
        }
        // Clients use the first of several.
        Collections.shuffle(found);
        found.forEach(record -> answer.addRecord(withCase(record, question.getName()), Section.ANSWER));
        for (Record record : found) {
            if (record instanceof SRVRecord service) {
                addAddresses(answer, names, service.getTarget(), Type.A, Section.ADDITIONAL);
                addAddresses(answer, names, service.getTarget(), Type.AAAA, Section.ADDITIONAL);
            } else if (record instanceof CNAMERecord alias) {
                int type = question.getType() == Type.AAAA ? Type.AAAA : Type.A;
                addAddresses(answer, names, alias.getTarget(), type, Section.ANSWER);
            }
        }
        if (found.isEmpty()) {
            answer.addRecord(authority(names), Section.AUTHORITY);
        }
        return Optional.of(answer);
    }

    private static void addAddresses(Message answer, ClusterNames names, Name target, int type, int section) {
        names.find(target.toString().toLowerCase(Locale.ROOT), type)
                .forEach(address -> answer.addRecord(address, section));
    }

    /** What other servers must still resolve: the name outside the cluster to which a CNAME in the response points. */
    static Optional<Record> open(Message answer, ClusterNames names) {
        Record question = answer.getQuestion();
        List<Record> found = answer.getSection(Section.ANSWER);
        boolean aliasWanted = question.getType() == Type.CNAME || question.getType() == Type.ANY;
        if (aliasWanted
                || found.isEmpty()
                || !(found.getLast() instanceof CNAMERecord alias)
                || names.isOurs(alias.getTarget().toString().toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of(Record.newRecord(alias.getTarget(), question.getType(), DClass.IN));
    }

    /** The name as in the query: resolvers compare its case. */
    private static Record withCase(Record record, Name asked) {
        return Record.newRecord(
                asked, record.getType(), record.getDClass(), record.getTTL(), record.rdataToWireCanonical());
    }

    private static SOARecord authority(ClusterNames names) {
        Name zone = Name.fromConstantString(names.domain());
        return new SOARecord(
                zone,
                DClass.IN,
                ClusterNames.TTL_SECONDS,
                Name.fromConstantString("ns.dns." + names.domain()),
                Name.fromConstantString("hostmaster." + names.domain()),
                SERIAL,
                REFRESH_SECONDS,
                RETRY_SECONDS,
                EXPIRE_SECONDS,
                ClusterNames.TTL_SECONDS);
    }

    /**
     * A response of at most the client's size: with the records that fit, and marked as truncated if some do not.
     * Clients then retry by TCP, or use what they have.
     */
    static byte[] toWire(Message answer, int bytes) {
        byte[] whole = answer.toWire();
        if (whole.length <= bytes) {
            return whole;
        }
        int fits = 0;
        int tooMany = answer.getSection(Section.ANSWER).size() + 1;
        while (tooMany - fits > 1) {
            int middle = (fits + tooMany) / 2;
            if (begin(answer, middle).toWire().length <= bytes) {
                fits = middle;
            } else {
                tooMany = middle;
            }
        }
        return begin(answer, fits).toWire();
    }

    /** The answer with its first records only. */
    private static Message begin(Message answer, int records) {
        Message part = answer.clone();
        part.getHeader().setFlag(Flags.TC);
        for (int section : new int[] {Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL}) {
            part.removeAllRecords(section);
        }
        answer.getSection(Section.ANSWER).stream()
                .limit(records)
                .forEach(record -> part.addRecord(record, Section.ANSWER));
        if (answer.getOPT() != null) {
            part.addRecord(answer.getOPT(), Section.ADDITIONAL);
        }
        return part;
    }

    /** An answer without records. */
    static Message plain(Message query, int code) {
        Message answer = new Message(query.getHeader().getID());
        answer.getHeader().setFlag(Flags.QR);
        answer.getHeader().setFlag(Flags.RA);
        answer.getHeader().setOpcode(query.getHeader().getOpcode());
        if (query.getHeader().getFlag(Flags.RD)) {
            answer.getHeader().setFlag(Flags.RD);
        }
        answer.getHeader().setRcode(code);
        if (query.getQuestion() != null) {
            answer.addRecord(query.getQuestion(), Section.QUESTION);
        }
        if (query.getOPT() != null) {
            answer.addRecord(new OPTRecord(PAYLOAD_BYTES, 0, 0), Section.ADDITIONAL);
        }
        return answer;
    }
}
