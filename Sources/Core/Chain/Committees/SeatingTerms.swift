import Codec

/// What the ledger remembers about a proposal that holds an election or fills a vacancy. An
/// election without this record follows the rules of version 4.
public struct SeatingTerms: CanonicalCodable, Hashable, Sendable {
    /// An appointment that filled a vacancy when it was submitted.
    public struct Vacancy: CanonicalCodable, Hashable, Sendable {
        public let appointment: Appointment
        /// The proposal that had seated the members whom it changes; nil without a `Tenure`.
        public let seatedBy: ProposalID?

        public init(_ appointment: Appointment, seatedBy: ProposalID?) {
            (self.appointment, self.seatedBy) = (appointment, seatedBy)
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (appointment, seatedBy) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(appointment, seatedBy)
        }
    }

    /// As of the submission, and then as of the vote's opening.
    public let isRestructuring: Bool
    public let vacancies: [Vacancy]

    public init(isRestructuring: Bool = false, vacancies: [Vacancy] = []) {
        (self.isRestructuring, self.vacancies) = (isRestructuring, vacancies)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        isRestructuring = try reader.read()
        vacancies = try reader.readList(limit: reader.remaining, minimumElementSize: 12)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(isRestructuring)
        writer.writeList(vacancies)
    }
}
